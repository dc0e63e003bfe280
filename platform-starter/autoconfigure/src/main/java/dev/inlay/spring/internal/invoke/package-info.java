/** Implements HTTP interfaces and WebClient with service invocation. */
@NullMarked
package dev.inlay.spring.internal.invoke;

import org.jspecify.annotations.NullMarked;
