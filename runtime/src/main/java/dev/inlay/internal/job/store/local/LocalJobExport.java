package dev.inlay.internal.job.store.local;

import dev.inlay.internal.job.store.JobExport;
import dev.inlay.internal.schedule.Progress;
import reactor.core.publisher.Flux;

/** Reads what a {@link LocalJobStore} has stored, without keeping it in memory. */
public record LocalJobExport(JobStorage scheduled, StateDocuments failed, StateDocuments others) implements JobExport {

    @Override
    public Flux<Entry> jobs() {
        return scheduled
                .load()
                .map(stored -> new Entry(stored.job(), progress(stored), null))
                .concatWith(failed.load(KeptTrigger::decode)
                        .map(kept -> new Entry(
                                kept.job().job(),
                                progress(kept.job()),
                                new Failure(
                                        kept.id(), kept.method(), kept.failed(), kept.reason(), kept.isRetried()))));
    }

    private static Progress progress(StoredJob stored) {
        return JobProgress.restored(stored).progress();
    }

    @Override
    public Flux<Document> documents() {
        return others.load(LocalDocuments::decode)
                .map(stored -> new Document(stored.key(), stored.content(), stored.expiry()));
    }
}
