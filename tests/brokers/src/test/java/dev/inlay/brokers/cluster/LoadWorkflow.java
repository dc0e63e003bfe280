package dev.inlay.brokers.cluster;

import dev.inlay.formats.Replay;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The workflows of {@link WorkflowLoad}. The input is the instance id, and an activity returns its name and input, as {@code pack(w-7)}, so
 * no two activities have the same result.
 */
enum LoadWorkflow {
    SEQUENCE("ship(bill(pack(ID)))"),
    FAN_OUT("ship(bill(pack(ID)+wrap(ID)+weigh(ID)))"),
    TIMER("ship(bill(pack(ID)))"),
    EVENT("ship(bill(pack(ID)+approved))"),
    PARENT("ship(bill(ship(bill(pack(wrap(ID))))))"),
    CONTINUED("ship(bill(pack(pack(pack(ID)))))");

    static final String APPROVAL = "approved";

    private final String output;

    LoadWorkflow(String output) {
        this.output = output;
    }

    String output(String instanceId) {
        return output.replace("ID", instanceId);
    }

    static String run(Replay flow) {
        String input = flow.input();
        String prepared =
                switch (valueOf(flow.name())) {
                    case SEQUENCE -> call(flow, "pack", input);
                    case FAN_OUT -> {
                        List<Integer> tasks = List.of(
                                flow.activity("", "pack", input),
                                flow.activity("", "wrap", input),
                                flow.activity("", "weigh", input));
                        yield tasks.stream().map(flow::join).collect(Collectors.joining("+"));
                    }
                    case TIMER -> {
                        String packed = call(flow, "pack", input);
                        flow.join(flow.timer(Duration.ofSeconds(3), ""));
                        yield packed;
                    }
                    case EVENT -> call(flow, "pack", input) + "+" + flow.event();
                    case PARENT -> flow.join(flow.child("", SEQUENCE.name(), call(flow, "wrap", input)));
                    case CONTINUED -> {
                        String packed = call(flow, "pack", input);
                        yield input.startsWith("pack(pack(") ? packed : flow.continueAsNew(packed);
                    }
                };
        return call(flow, "ship", call(flow, "bill", prepared));
    }

    private static String call(Replay flow, String activity, String input) {
        return flow.join(flow.activity("", activity, input));
    }
}
