@NullMarked
package dev.inlay.spring.payload;

import org.jspecify.annotations.NullMarked;
