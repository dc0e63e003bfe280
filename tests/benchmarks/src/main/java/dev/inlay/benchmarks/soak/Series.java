package dev.inlay.benchmarks.soak;

import java.util.List;

/** The samples of one figure, at equal intervals. The first third of a run is its warm-up. */
record Series(List<Long> samples) {

    private static final double TOLERANCE = 1.05;

    /** @param third 0, 1 or 2 */
    double mean(int third) {
        return samples.subList(third * samples.size() / 3, (third + 1) * samples.size() / 3).stream()
                .mapToLong(Long::longValue)
                .average()
                .orElseThrow();
    }

    /**
     * Compares means, because vacuum and trimming make single samples rise and fall.
     *
     * @param noise the growth that means nothing even for a small figure
     */
    boolean levelsOff(long noise) {
        return mean(2) <= Math.max(mean(1) * TOLERANCE, mean(1) + noise);
    }
}
