@NullUnmarked
package com.example.clinic;

import org.jspecify.annotations.NullUnmarked;
