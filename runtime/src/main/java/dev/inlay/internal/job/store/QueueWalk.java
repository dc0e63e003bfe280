package dev.inlay.internal.job.store;

import dev.inlay.internal.job.store.JobListing.Listed;
import dev.inlay.internal.job.store.JobListing.Place;
import dev.inlay.internal.job.store.JobListing.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Flux;

/**
 * Reads a queue in pages, for one subscriber. A {@link Place} counts the jobs before it, so it would pass over another job for each of
 * those that has left the queue. Each page therefore overlaps the previous one, and continues after its last job that was read.
 * If it has none, the walk goes back as far as the first job with the same time: a job is repeated rather than passed over.
 */
final class QueueWalk {

    private static final int OVERLAP_GROWTH = 8;
    private static final int MAX_OVERLAP = 512;

    private final JobListing listing;
    private final String queue;
    private final boolean withData;

    /** The keys of the jobs with the time of {@link #place} that this walk has read. */
    private final Set<String> read = new HashSet<>();

    private Place place;

    QueueWalk(JobListing listing, String queue, Place from, boolean withData) {
        this.listing = listing;
        this.queue = queue;
        this.place = from;
        this.withData = withData;
        read.add(from.previousKey());
    }

    Flux<Step> read(int size, int wantedOverlap) {
        int overlap = Math.min(wantedOverlap, place.skipped());
        Place start = wantedOverlap > MAX_OVERLAP
                ? Place.at(place.time())
                : new Place(place.time(), place.skipped() - overlap, "");
        int limit = size + Math.min(overlap, MAX_OVERLAP);
        return listing.inQueue(queue, start, limit, withData).flatMapMany(page -> {
            int known = page.size();
            while (known > 0 && !wasRead(page.get(known - 1))) {
                known--;
            }
            if (known == 0 && start.skipped() > 0) {
                return read(size, wantedOverlap * OVERLAP_GROWTH);
            }
            page.subList(0, known).forEach(job -> read.add(job.trigger().key()));
            Flux<Step> steps = Flux.fromIterable(advance(start, page));
            return page.size() < limit ? steps : steps.concatWith(Flux.defer(() -> read(JobListing.PAGE, 1)));
        });
    }

    private boolean wasRead(Listed job) {
        return job.at().equals(place.time()) && read.contains(job.trigger().key());
    }

    private List<Step> advance(Place start, List<Listed> page) {
        List<Step> steps = new ArrayList<>(page.size());
        place = start;
        for (Listed job : page) {
            if (!job.at().equals(place.time())) {
                read.clear();
            }
            place = place.after(job);
            if (read.add(job.trigger().key())) {
                steps.add(new Step(job, place));
            }
        }
        return steps;
    }
}
