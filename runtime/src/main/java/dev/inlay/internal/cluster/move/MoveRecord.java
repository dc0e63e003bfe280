package dev.inlay.internal.cluster.move;

import java.time.Instant;

/**
 * What a cluster knows about the move of one application.
 *
 * @param source for messages
 * @param fingerprint of the source's state when the copying began; empty if the state does not move
 * @param existing the number of marks of {@link ExistingData}; negative until all are written
 * @param ended in milliseconds since 1970, rounded up; 0 until then
 * @param eventFile the version of the file whose events are copied; 0 if no file had any
 */
record MoveRecord(Phase phase, String source, String fingerprint, long existing, long ended, long eventFile) {

    /** Documents of version 1 do not name it. */
    static final int VERSION = 1;

    static final MoveRecord NONE = new MoveRecord(Phase.NONE, "", "", -1, 0, 0);

    enum Phase {
        NONE,
        /** No member may start. */
        MOVING,
        MOVED
    }

    /** Whether a part of the source may be in the cluster. */
    boolean mayHaveCopies() {
        return existing >= 0;
    }

    MoveRecord moving(String from) {
        return new MoveRecord(Phase.MOVING, from, fingerprint, existing, 0, eventFile);
    }

    MoveRecord copying(String ofSource, long marks) {
        return new MoveRecord(phase, source, ofSource, marks, 0, eventFile);
    }

    MoveRecord moved(Instant end) {
        return new MoveRecord(Phase.MOVED, source, fingerprint, existing, end.toEpochMilli() + 1, eventFile);
    }

    /** For one more move, to which all earlier copies are the cluster's own data. */
    MoveRecord beforeAnother() {
        return new MoveRecord(phase, source, fingerprint, -1, ended, 0);
    }

    /** Says that a server has no data to move. */
    static MoveRecord foundEmpty(String source) {
        return new MoveRecord(Phase.NONE, source, "", -1, 0, 0);
    }

    MoveRecord withEventFile(long version) {
        return new MoveRecord(phase, source, fingerprint, existing, ended, version);
    }
}
