@NullUnmarked
package com.example.market;

import org.jspecify.annotations.NullUnmarked;
