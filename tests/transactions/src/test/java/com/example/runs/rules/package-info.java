@NullUnmarked
package com.example.runs.rules;

import org.jspecify.annotations.NullUnmarked;
