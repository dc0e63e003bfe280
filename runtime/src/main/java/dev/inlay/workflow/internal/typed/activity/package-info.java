/** Runs the attempts of activities. */
@NullMarked
package dev.inlay.workflow.internal.typed.activity;

import org.jspecify.annotations.NullMarked;
