@NullMarked
package dev.inlay.spring.serving;

import org.jspecify.annotations.NullMarked;
