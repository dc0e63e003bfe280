/** The failure of a start with a bean method that Inlay cannot call. */
@NullMarked
package dev.inlay.spring.method;

import org.jspecify.annotations.NullMarked;
