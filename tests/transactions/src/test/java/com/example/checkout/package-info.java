@NullUnmarked
package com.example.checkout;

import org.jspecify.annotations.NullUnmarked;
