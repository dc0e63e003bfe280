package dev.inlay.job.internal.store;

import dev.inlay.job.internal.store.JobListing.Listed;
import dev.inlay.job.internal.store.JobListing.Place;
import dev.inlay.job.internal.store.JobListing.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Flux;

/**
 * Reads a queue in pages, for one subscriber. A {@link Place} counts the jobs before it, so it would pass over another job for each of
 * those that has left the queue. Each page therefore overlaps the previous one, and must begin with a job that was read.
 */
final class QueueWalk {

    private static final int OVERLAP_GROWTH = 8;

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
    }

    Flux<Step> read(int size, int wantedOverlap) {
        int overlap = Math.min(wantedOverlap, place.skipped());
        Place start = new Place(place.time(), place.skipped() - overlap);
        return listing.inQueue(queue, start, size + overlap, withData).flatMapMany(page -> {
            if (read.isEmpty() && overlap > 0) {
                // The place comes from a page token, so only the time of the preceding job is known.
                if (page.isEmpty() || !page.getFirst().at().equals(start.time())) {
                    place = new Place(start.time(), 0);
                    return read(size, 0);
                }
                read.add(page.getFirst().trigger().key());
            } else if (start.skipped() > 0 && (page.isEmpty() || !wasRead(page.getFirst()))) {
                return read(size, overlap * OVERLAP_GROWTH);
            }
            Flux<Step> steps = Flux.fromIterable(advance(start, page));
            return page.size() < size + overlap ? steps : steps.concatWith(Flux.defer(() -> read(JobListing.PAGE, 1)));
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
