package com.example.catalog;

import dev.inlay.invoke.InvokeClient;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Has a DataSource, and no bean that stores anything. Its package has no actor or workflow. */
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
@EnableScheduling
public class Catalog {

    @Autowired
    InvokeClient calls;
}
