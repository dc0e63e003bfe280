package dev.inlay.dashboard.internal.instance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells applications apart that have the same id in different namespaces: they are called {@code orders.shop}, as in
 * calls from one namespace to another.
 */
final class AppNames {

    private final Set<String> ambiguous = new HashSet<>();

    private AppNames(List<InstanceState> states) {
        Map<String, String> namespaces = new HashMap<>();
        for (InstanceState state : states) {
            Instance instance = state.instance();
            String other = namespaces.putIfAbsent(instance.appId(), instance.namespace());
            if (other != null && !other.equals(instance.namespace())) {
                ambiguous.add(instance.appId());
            }
        }
    }

    static List<InstanceState> distinct(List<InstanceState> states) {
        AppNames names = new AppNames(states);
        return names.ambiguous.isEmpty()
                ? states
                : states.stream().map(names::distinct).toList();
    }

    private InstanceState distinct(InstanceState state) {
        String namespace = state.instance().namespace();
        return new InstanceState(
                state.instance().withAppId(name(state.instance().appId(), namespace)),
                state.health(),
                state.hasOpenedPort(),
                state.metadata(),
                state.calls().stream()
                        .map(call -> call.between(
                                name(call.from(), namespace),
                                call.isToComponent() ? call.to() : name(call.to(), namespace)))
                        .toList(),
                state.policies(),
                state.topics(),
                state.history());
    }

    private String name(String appId, String namespace) {
        return ambiguous.contains(appId) ? appId + '.' + namespace : appId;
    }
}
