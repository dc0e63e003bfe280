package dev.inlay.dashboard.internal.traffic;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * How many calls an instance has made since its start, by target. Reads Dapr's metrics of service invocation and of
 * components, which daprd has, too.
 */
final class CallCounts {

    private static final String CALLS = "dapr_runtime_service_invocation_";
    private static final String COMPONENTS = "dapr_component_";
    private static final String POLICIES = "dapr_resiliency_";

    /** The steps of an event in an outbox have the name of its broker, which is called only by the publication. */
    private static final String OUTBOX = "dapr_component_outbox_";

    private static final String INPUT_BINDING = "dapr_component_input_binding_";

    private static final String PUBLISHED = "dapr_component_pubsub_egress_";
    private static final String DELIVERED = "dapr_component_pubsub_ingress_";
    private static final Set<String> EVENTS = Set.of("count", "bulk_event_count");

    /** Each operation and each event once: neither the counts of latencies nor those of bulk requests. */
    private static final Pattern COUNTS = Pattern.compile("(?<!_latencies|_bulk)_count$");

    private static final int FIRST_ERROR = 500;

    /**
     * The called application or component.
     *
     * @param isDelivery whether it is an input binding, which calls the application
     */
    record Target(String name, boolean isComponent, boolean isDelivery) {}

    /**
     * The totals of one target.
     *
     * <p>For applications {@code sent} is higher than {@code answered} if calls were not answered. For components both
     * are the same.
     */
    static final class Totals {
        long sent;
        long answered;
        long failed;
        /** The number of answers that took at most as many milliseconds as the key says. */
        final TreeMap<Double, Long> latencies = new TreeMap<>();

        final Map<String, Edge.Operation> operations = new TreeMap<>();
    }

    /** The totals of the policies for one target. */
    static final class PolicyTotals {
        String breaker = "";
        long retries;
        long timeouts;
    }

    /** A topic of a component. */
    record Topic(String pubsub, String name) {}

    /** The totals of a topic. */
    static final class TopicTotals {
        long published;
        long delivered;
        long rejected;
    }

    final Map<Target, Totals> totals = new HashMap<>();
    final Map<Topic, TopicTotals> topics = new HashMap<>();
    final Map<String, PolicyTotals> policies = new TreeMap<>();

    private CallCounts() {}

    static CallCounts read(String metrics) {
        CallCounts counts = new CallCounts();
        Sample.parse(
                        metrics,
                        name -> name.startsWith(CALLS) || name.startsWith(COMPONENTS) || name.startsWith(POLICIES))
                .forEach(counts::add);
        return counts;
    }

    private Totals ofApp(String appId) {
        return totals.computeIfAbsent(new Target(appId, false, false), first -> new Totals());
    }

    private Totals ofComponent(Sample sample) {
        Target target =
                new Target(sample.label("component"), true, sample.name().startsWith(INPUT_BINDING));
        return totals.computeIfAbsent(target, first -> new Totals());
    }

    private void add(Sample sample) {
        if (sample.name().startsWith(CALLS)) {
            addCall(sample, sample.name().substring(CALLS.length()));
        } else if (sample.name().startsWith(POLICIES)) {
            addPolicy(sample, sample.name().substring(POLICIES.length()));
        } else if (!sample.label("component").isEmpty() && !sample.name().startsWith(OUTBOX)) {
            addOperation(sample);
            addEvents(sample);
        }
    }

    private void addEvents(Sample sample) {
        boolean isDelivered = sample.name().startsWith(DELIVERED);
        String prefix = isDelivered ? DELIVERED : PUBLISHED;
        if (!sample.name().startsWith(prefix) || !EVENTS.contains(sample.name().substring(prefix.length()))) {
            return;
        }
        TopicTotals topic = topics.computeIfAbsent(
                new Topic(sample.label("component"), sample.label("topic")), first -> new TopicTotals());
        if (!isDelivered) {
            topic.published += (long) sample.value();
            return;
        }
        topic.delivered += (long) sample.value();
        if (!sample.label("process_status").equals("success")) {
            topic.rejected += (long) sample.value();
        }
    }

    private void addCall(Sample sample, String name) {
        switch (name) {
            case "req_sent_total" -> ofApp(sample.label("dst_app_id")).sent += (long) sample.value();
            case "res_recv_total" -> {
                Totals callee = ofApp(sample.label("src_app_id"));
                callee.answered += (long) sample.value();
                if (isFailure(sample.label("status"))) {
                    callee.failed += (long) sample.value();
                }
            }
            case "res_recv_latency_ms_bucket" -> addLatency(ofApp(sample.label("src_app_id")), sample);
            default -> {
                // Calls by others are counted by those.
            }
        }
    }

    private void addPolicy(Sample sample, String name) {
        if (sample.label("target").isEmpty()) {
            return;
        }
        PolicyTotals target = policies.computeIfAbsent(sample.label("target"), first -> new PolicyTotals());
        String policy = sample.label("policy");
        if (name.equals("cb_state") && sample.value() == 1) {
            target.breaker = sample.label("status");
        } else if (name.equals("activations_total") && policy.equals("retry")) {
            target.retries += (long) sample.value();
        } else if (name.equals("activations_total") && policy.equals("timeout")) {
            target.timeouts += (long) sample.value();
        }
    }

    private static boolean isFailure(String status) {
        return status.length() == 3 && Sample.number(status) >= FIRST_ERROR;
    }

    private void addOperation(Sample sample) {
        if (sample.name().endsWith("_latencies_bucket")) {
            addLatency(ofComponent(sample), sample);
        } else if (COUNTS.matcher(sample.name()).find()) {
            Totals component = ofComponent(sample);
            long calls = (long) sample.value();
            long failures = sample.label("success").equals("false") ? calls : 0;
            component.sent += calls;
            component.answered += calls;
            component.failed += failures;
            if (!sample.label("operation").isEmpty()) {
                component.operations.merge(
                        sample.label("operation"), new Edge.Operation(calls, failures), Edge.Operation::plus);
            }
        }
    }

    private static void addLatency(Totals target, Sample sample) {
        target.latencies.merge(Sample.number(sample.label("le")), (long) sample.value(), Long::sum);
    }
}
