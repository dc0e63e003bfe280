/** The rules of workflows: history and new events in, one commit and its side effects out. No clock, thread or socket. */
@NullMarked
package dev.inlay.internal.workflow.core;

import org.jspecify.annotations.NullMarked;
