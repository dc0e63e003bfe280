/** Calls of an actor that saves its state. */
@NullMarked
package dev.inlay.benchmarks.actor;

import org.jspecify.annotations.NullMarked;
