@NullUnmarked
package com.example.copies;

import org.jspecify.annotations.NullUnmarked;
