@NullMarked
package dev.inlay.spring.move;

import org.jspecify.annotations.NullMarked;
