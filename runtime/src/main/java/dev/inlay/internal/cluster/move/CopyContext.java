package dev.inlay.internal.cluster.move;

import dev.inlay.time.TimeSource;

/**
 * What the parts of one attempt share.
 *
 * @param isResumed whether the cluster may have copies from an earlier attempt
 */
record CopyContext(
        StateKeys keys, ExistingData existing, boolean isResumed, MoveLock lock, MoveCounts counts, TimeSource time) {}
