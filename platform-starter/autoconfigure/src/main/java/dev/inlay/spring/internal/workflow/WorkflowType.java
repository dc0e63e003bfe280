package dev.inlay.spring.internal.workflow;

import dev.inlay.workflow.Workflow;

/** Stands for a class with {@code @Workflow}, which is no bean itself. */
public record WorkflowType(Class<?> type) {

    /** The name by which the dashboard and the commands show its workflows. */
    public String name() {
        String given = type.getAnnotation(Workflow.class).value();
        return given.isEmpty() ? type.getSimpleName() : given;
    }
}
