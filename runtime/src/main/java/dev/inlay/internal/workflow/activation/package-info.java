/** An activation of a workflow as a state machine: inputs in, commands out. No clock, thread or socket. Begin with {@code Activation}. */
@NullMarked
package dev.inlay.internal.workflow.activation;

import org.jspecify.annotations.NullMarked;
