package dev.inlay.spring.values;

/** The code that one version of an application has for the record of one {@link Refactoring}. {@link ShopBuild} implements it. */
public interface Shop {

    enum Version {
        OLD,
        NEW;

        Version other() {
            return this == OLD ? NEW : OLD;
        }
    }

    enum Block {
        STATE,
        ACTOR,
        EVENT,
        JOB,
        TASK,
        /** The argument of an open workflow. */
        WORKFLOW,
        /** The result of an activity in the history of an open workflow. */
        ACTIVITY
    }

    /** What the code of a version has got of a value. */
    record Reading(Version reader, boolean edited, String fields) {}

    /** Learns which instance has done what, because the cluster decides that. */
    interface Journal {

        void written(String key, Version writer);

        void delivered(String key, Reading reading);
    }

    /** @param key also the id of the actor or the workflow */
    void write(Block block, String key);

    /** For state and actors. */
    Reading read(Block block, String key);

    /** Reads the value of state or of an actor, changes a field that both versions have, and saves it. */
    void edit(Block block, String key);

    /** Lets a workflow end with the {@link Reading} of its value. */
    void finish(Block block, String key);
}
