/** Limits the memory of the requests that a process serves. */
@NullMarked
package dev.inlay.internal.memory;

import org.jspecify.annotations.NullMarked;
