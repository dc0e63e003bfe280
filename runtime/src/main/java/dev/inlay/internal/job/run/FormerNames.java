package dev.inlay.internal.job.run;

import dev.inlay.internal.job.model.MethodOffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** The former names of the job methods of this instance, and of their jobs. Thread-safe. */
final class FormerNames {

    /** The current name of a method by a former one. */
    private final Map<String, String> methods = new ConcurrentSkipListMap<>();

    /** The same for jobs and patterns. */
    private final Map<String, String> jobs = new ConcurrentSkipListMap<>();

    /** Returns the names or patterns that the jobs of the method had under that name. */
    List<String> add(JobDefinition method, String former) {
        methods.put(former, method.name());
        List<String> added = new ArrayList<>();
        for (String job : method.jobs()) {
            // The further schedules of a method have a number after the name of the first.
            String formerJob = former + job.substring(method.jobs().get(0).length());
            jobs.put(formerJob, job);
            added.add(formerJob);
        }
        return added;
    }

    /** Any other name is returned as it is. */
    String currentOfMethod(String name) {
        return methods.getOrDefault(name, name);
    }

    /** The same for a method or a job. */
    String current(String name) {
        return methods.getOrDefault(name, jobs.getOrDefault(name, name));
    }

    /** Of methods and jobs, by their current names. */
    Map<String, List<String>> byCurrentName() {
        Map<String, String> all = new TreeMap<>(jobs);
        all.putAll(methods);
        Map<String, List<String>> grouped = new TreeMap<>();
        all.forEach((former, current) ->
                grouped.computeIfAbsent(current, first -> new ArrayList<>()).add(former));
        return grouped;
    }

    /** Those of one method or job. */
    List<String> of(String current) {
        return Stream.concat(
                        formerOf(methods, current), formerOf(jobs, current).filter(job -> !methods.containsKey(job)))
                .sorted()
                .toList();
    }

    /** Each former name has its own queue in the store, in which the tasks and the due jobs of the other version wait. */
    Stream<MethodOffer> offersFor(MethodOffer offer) {
        if (methods.isEmpty()) {
            return Stream.of(offer);
        }
        List<String> allJobs = new ArrayList<>(offer.jobs());
        offer.jobs().forEach(job -> formerOf(jobs, job).forEach(allJobs::add));
        return Stream.concat(Stream.of(offer.name()), formerOf(methods, offer.name()))
                .map(name -> new MethodOffer(
                        name,
                        name.equals(offer.name()) ? allJobs : List.of(),
                        offer.isDurable(),
                        offer.capacity(),
                        offer.concurrency(),
                        offer.concurrencyPerKey()));
    }

    private static Stream<String> formerOf(Map<String, String> names, String current) {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue().equals(current))
                .map(Map.Entry::getKey);
    }
}
