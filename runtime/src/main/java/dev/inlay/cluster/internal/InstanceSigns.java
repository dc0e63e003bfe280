package dev.inlay.cluster.internal;

/** A runtime that can be told of another instance, which it cannot notice itself if the two have different state stores. */
public interface InstanceSigns {

    /** Another instance of this application has just shown that it is alive, in the outbox of the application's database. */
    void seenInOutbox();
}
