/** Gives a run its events, and compares its decisions with those that are stored. */
@NullMarked
package dev.inlay.internal.workflow.typed.history;

import org.jspecify.annotations.NullMarked;
