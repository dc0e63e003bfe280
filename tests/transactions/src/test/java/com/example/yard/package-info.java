@NullUnmarked
package com.example.yard;

import org.jspecify.annotations.NullUnmarked;
