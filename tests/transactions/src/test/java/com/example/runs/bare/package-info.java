@NullUnmarked
package com.example.runs.bare;

import org.jspecify.annotations.NullUnmarked;
