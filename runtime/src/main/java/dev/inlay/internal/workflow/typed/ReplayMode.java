package dev.inlay.internal.workflow.typed;

/** When a step of a workflow class begins with a replay of its history. The test support declares a bean of this type. */
public enum ReplayMode {
    /** Only if the workflow has not kept its thread since the last step. */
    ON_CACHE_MISS,
    /** Always, so that a test finds code that is not deterministic. */
    EVERY_STEP
}
