/** Runs the attempts of activities. */
@NullMarked
package dev.inlay.internal.workflow.typed.activity;

import org.jspecify.annotations.NullMarked;
