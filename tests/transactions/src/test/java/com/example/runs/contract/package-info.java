@NullUnmarked
package com.example.runs.contract;

import org.jspecify.annotations.NullUnmarked;
