package dev.inlay.spring.internal.workflow;

/** Stands for a class with {@code @Workflow}, which is no bean itself. */
public record WorkflowType(Class<?> type) {}
