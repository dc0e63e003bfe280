package dev.inlay.spring.internal.datasource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address of a data source appears in logs. */
class DataSourceAddressTests {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:postgresql://a:1,b:2/shop?password=secret | a:1,b:2/shop",
                "jdbc:mysql://user:secret@db/shop | db/shop",
                "jdbc:mysql://(host=db,user=u,password=secret)/shop |",
                "jdbc:mysql://address=(host=db)(password=secret)/shop |"
            })
    void noPasswordIsPartOfIt(String url, String address) {
        assertThat(BeanSource.addressIn(url)).isEqualTo(address);
    }
}
