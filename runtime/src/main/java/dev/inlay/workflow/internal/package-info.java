/** The engine of workflows: their actors, workers and client. */
@NullMarked
package dev.inlay.workflow.internal;

import org.jspecify.annotations.NullMarked;
