@NullUnmarked
package com.example.clerk;

import org.jspecify.annotations.NullUnmarked;
