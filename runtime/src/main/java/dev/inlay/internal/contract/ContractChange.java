package dev.inlay.internal.contract;

import java.util.List;

/**
 * What a deployment changes in one entry of a contract, and what that does to stored work.
 *
 * @param entry its key in the earlier contract; in the later one if it is new
 * @param harms what needs a decision before the deployment
 * @param harmless the other changes, each as a clause
 * @param oldCodeWaits whether work that the new code stores may have to wait for that code, as after a rollback
 */
public record ContractChange(String entry, List<Harm> harms, List<String> harmless, boolean oldCodeWaits) {

    /**
     * Each text is a clause.
     *
     * @param waits whether stored work may wait for the cure
     */
    public record Harm(String change, String effect, String cure, boolean waits) {}

    /** Whether work that the old code has stored may wait after the deployment. */
    public boolean newCodeWaits() {
        return harms.stream().anyMatch(Harm::waits);
    }
}
