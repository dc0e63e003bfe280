/** Calls of the methods of beans for background work. */
@NullMarked
package dev.inlay.spring.internal.call;

import org.jspecify.annotations.NullMarked;
