/** Gives a run its events, and compares its decisions with those that are stored. */
@NullMarked
package dev.inlay.workflow.internal.typed.history;

import org.jspecify.annotations.NullMarked;
