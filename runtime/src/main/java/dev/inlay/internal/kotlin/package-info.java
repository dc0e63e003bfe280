/** Calls of Kotlin's suspending functions and flows, whose libraries are optional. */
@NullMarked
package dev.inlay.internal.kotlin;

import org.jspecify.annotations.NullMarked;
