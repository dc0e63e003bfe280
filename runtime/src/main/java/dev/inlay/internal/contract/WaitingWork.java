package dev.inlay.internal.contract;

import java.time.Instant;

/**
 * Stored work that this instance has recently left alone, because its code would misread it.
 *
 * @param reason see {@link NotUnderstoodException#reason}
 * @param isUnderstoodByPeer whether another member has code for it, as is usual during a deployment
 * @param since the first time that it was left
 * @param last the latest time
 */
public record WaitingWork(
        WorkKind kind,
        String name,
        String reason,
        String cure,
        boolean isUnderstoodByPeer,
        Instant since,
        Instant last) {}
