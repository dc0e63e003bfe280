/** The engine of workflows: their actors, workers and client. */
@NullMarked
package dev.inlay.internal.workflow;

import org.jspecify.annotations.NullMarked;
