/** Calls between applications. */
@NullMarked
package dev.inlay.benchmarks.invoke;

import org.jspecify.annotations.NullMarked;
