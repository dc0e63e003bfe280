package dev.inlay.internal.binding;

/** Marks an input binding that retries a failed event without limit, and cannot let later events pass it. */
public interface SequentialEvents {}
