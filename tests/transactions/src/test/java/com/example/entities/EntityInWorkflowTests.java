package com.example.entities;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Instance;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class EntityInWorkflowTests {

    @Entity(name = "Owner")
    static class Owner {

        @Id
        public int id;

        @ElementCollection(fetch = FetchType.EAGER)
        private final List<String> pets = new ArrayList<>();

        public List<String> getPets() {
            return pets;
        }
    }

    @Workflow
    static class Visit {

        @Run
        public String run(Owner owner) {
            return String.join(" and ", owner.getPets());
        }
    }

    /** Has the mapper of Spring Boot. */
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void the_loaded_relations_of_an_entity_arrive() {
        new ApplicationContextRunner()
                .withUserConfiguration(Application.class)
                .withPropertyValues(
                        "spring.application.name=clinic",
                        "inlay.isolated=true",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.autoconfigure.exclude=" + Instance.R2DBC)
                .run(context -> {
                    BlockingWorkflowClient workflows =
                            context.getBean(WorkflowClient.class).blocking();
                    EntityManagerFactory database = context.getBean(EntityManagerFactory.class);
                    Owner saved = new Owner();
                    saved.getPets().add("Leo");
                    Owner loaded;
                    try (EntityManager entities = database.createEntityManager()) {
                        entities.getTransaction().begin();
                        entities.persist(saved);
                        entities.getTransaction().commit();
                        entities.clear();
                        loaded = entities.find(Owner.class, saved.id);
                    }

                    String id = workflows.start(Visit.class, "ann", visit -> visit.run(loaded));

                    assertThat(workflows.result(id, String.class)).isEqualTo("Leo");
                });
    }
}
