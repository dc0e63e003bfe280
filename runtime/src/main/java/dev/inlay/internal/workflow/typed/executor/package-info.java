/** Runs the code of a workflow. Start at {@code Interpreter}, and at {@code Branches} for tasks and handlers. */
@NullMarked
package dev.inlay.internal.workflow.typed.executor;

import org.jspecify.annotations.NullMarked;
