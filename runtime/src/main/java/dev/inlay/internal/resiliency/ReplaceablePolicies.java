package dev.inlay.internal.resiliency;

/** Policies that can be replaced at run time. Operations in progress end under the old ones. Thread-safe. */
public final class ReplaceablePolicies implements ResiliencyPolicies {

    private volatile ResiliencyPolicies current;

    public ReplaceablePolicies(ResiliencyPolicies first) {
        this.current = first;
    }

    /** Applies the given policies from now on. */
    public void replaceWith(ResiliencyPolicies next) {
        current = next;
    }

    @Override
    public Policy forApp(String appId, String method) {
        return current.forApp(appId, method);
    }

    @Override
    public Policy forActor(String type, String id) {
        return current.forActor(type, id);
    }

    @Override
    public Policy forActiveActor(String type) {
        return current.forActiveActor(type);
    }

    @Override
    public Policy forComponentOutbound(String component, ComponentKind kind) {
        return current.forComponentOutbound(component, kind);
    }

    @Override
    public Policy forComponentInbound(String component, ComponentKind kind) {
        return current.forComponentInbound(component, kind);
    }
}
