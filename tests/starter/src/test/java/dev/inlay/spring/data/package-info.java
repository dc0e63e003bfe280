@NullMarked
package dev.inlay.spring.data;

import org.jspecify.annotations.NullMarked;
