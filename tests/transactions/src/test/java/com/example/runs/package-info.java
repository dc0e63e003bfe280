@NullUnmarked
package com.example.runs;

import org.jspecify.annotations.NullUnmarked;
