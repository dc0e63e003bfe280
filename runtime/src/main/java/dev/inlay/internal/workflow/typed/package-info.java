/** The worker that runs {@code @Workflow} classes and {@code @Activities} beans in the process of the engine, and their client. */
@NullMarked
package dev.inlay.internal.workflow.typed;

import org.jspecify.annotations.NullMarked;
