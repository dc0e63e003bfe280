@NullUnmarked
package com.example.foreign;

import org.jspecify.annotations.NullUnmarked;
