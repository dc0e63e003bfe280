package dev.inlay.benchmarks.soak;

import dev.inlay.benchmarks.rig.Settings;
import java.util.Map;

/** @param rate orders per second */
record SoakPlan(int minutes, int rate) {

    /** Divides the orders of every plan. */
    static final int SAMPLES = 60;

    static SoakPlan from(Map<String, String> environment) {
        return new SoakPlan(
                Settings.number(environment, "BENCH_SOAK_MINUTES", 30),
                Settings.number(environment, "BENCH_SOAK_RATE", 5));
    }

    long orders() {
        return 60L * minutes * rate;
    }
}
