/** Sends starts and messages to workflows, for clients and for other workflows. */
@NullMarked
package dev.inlay.internal.workflow.typed.client;

import org.jspecify.annotations.NullMarked;
