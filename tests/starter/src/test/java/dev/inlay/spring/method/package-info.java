@NullMarked
package dev.inlay.spring.method;

import org.jspecify.annotations.NullMarked;
