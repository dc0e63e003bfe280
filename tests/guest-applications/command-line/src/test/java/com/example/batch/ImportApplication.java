package com.example.batch;

import java.util.List;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.support.ListItemReader;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

/** Runs a batch job at startup. */
@SpringBootApplication
public class ImportApplication {

    @Bean
    Job importPeople(JobRepository jobs, Step write) {
        return new JobBuilder("importPeople", jobs).start(write).build();
    }

    @Bean
    Step write(JobRepository jobs, PlatformTransactionManager transactions, JdbcTemplate database) {
        return new StepBuilder("write", jobs)
                .<String, String>chunk(2, transactions)
                .reader(new ListItemReader<>(List.of("Ada", "Grace", "Barbara")))
                .writer(names -> names.forEach(name -> database.update("INSERT INTO person VALUES (?)", name)))
                .build();
    }
}
