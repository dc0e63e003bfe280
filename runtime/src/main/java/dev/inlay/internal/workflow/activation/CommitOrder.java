package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.SideEffect;
import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StoredInstance;

/** Whether the side effects of a step follow its commit or precede it, and what depends on that. */
public enum CommitOrder {

    /** Code, commit, side effects: one write for each step. Only an instance of Inlay can recover the side effects. */
    COMMIT_FIRST {
        @Override
        boolean mustStoreEvents(Mailbox mailbox) {
            return false;
        }

        @Override
        boolean precedesCommit(SideEffect sideEffect, Commit commit, String ownAppId) {
            return false;
        }

        /** An event that is not stored can still be refused. */
        @Override
        boolean isOutdated(Step step, StoredInstance instance, Mailbox mailbox) {
            return step.misses(instance.inbox());
        }

        @Override
        public boolean dispatchesOnlyCommittedTasks() {
            return true;
        }
    },

    /** Inbox, code, side effects, commit: the order of daprd, which can therefore take over at any point. */
    DISPATCH_FIRST {
        @Override
        boolean mustStoreEvents(Mailbox mailbox) {
            return mailbox.hasAccepted();
        }

        /**
         * If only some overwritten events were stored, the repeated step would give its tasks other ids. A termination is the way out when
         * another application is gone, so it must not wait until that application has heard of it.
         */
        @Override
        boolean precedesCommit(SideEffect sideEffect, Commit commit, String ownAppId) {
            return sideEffect.needsRecovery()
                    && commit.replaced().isEmpty()
                    && !(sideEffect.leaves(ownAppId) && Step.terminates(commit.appended()));
        }

        /** The accepted events will be stored during the dispatch, when it is too late to repeat the step. */
        @Override
        boolean isOutdated(Step step, StoredInstance instance, Mailbox mailbox) {
            return step.misses(mailbox.acceptedAfter(instance.inbox()));
        }

        @Override
        public boolean dispatchesOnlyCommittedTasks() {
            return false;
        }
    };

    /** Whether there are accepted events that the code may see only when they are in the inbox. */
    abstract boolean mustStoreEvents(Mailbox mailbox);

    abstract boolean precedesCommit(SideEffect sideEffect, Commit commit, String ownAppId);

    /** Whether a decided step must be taken again, with the events that have come since it began. */
    abstract boolean isOutdated(Step step, StoredInstance instance, Mailbox mailbox);

    /** If so, the history has every task that has begun. Otherwise only its reminder records a task, under the name that daprd uses. */
    public abstract boolean dispatchesOnlyCommittedTasks();
}
