package dev.inlay.component.internal;

/** A component that counts as a user of something shared from its creation, so that even an instance for validation must be closed. */
public interface SharesResources {}
