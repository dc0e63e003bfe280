package dev.inlay.internal.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PersonalDataTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ann.o'neil+shop@mail.example.com         | <EMAIL_ADDRESS>
            jürgen@müller.example                    | <EMAIL_ADDRESS>
            5551234567@example.com                   | <EMAIL_ADDRESS>
            +49 (30) 123 456-78                      | <PHONE_NUMBER>
            (415) 555-0132                           | <PHONE_NUMBER>
            415–555‑0132                             | <PHONE_NUMBER>
            ０９０-１２３４-５６７８                 | <PHONE_NUMBER>
            аня@пример.рф                            | <EMAIL_ADDRESS>
            415.555.0132                             | <PHONE_NUMBER>
            01.23.45.67.89                           | <PHONE_NUMBER>
            030/1234567                              | <PHONE_NUMBER>
            4111 1111 1111 1111                      | <CREDIT_CARD>
            378282246310005                          | <CREDIT_CARD>
            4111 1111 1111 1111 5555 5555 5555 4444  | <CREDIT_CARD> <CREDIT_CARD>
            DE89 3704 0044 0532 0130 00              | <IBAN>
            GB82WEST12345698765432                   | <IBAN>
            078-05-1120                              | <US_SSN>
            192.0.2.17                               | <IP>
            2001:db8::8a2e:370:7334                  | <IP>
            20:01:db:80:00:00:ff:01                  | <IP>
            ::ffff:192.0.2.17                        | <IP>
            00:1A:2b:3C:4d:5E                        | <MAC_ADDRESS>
            1600 Pennsylvania Avenue                 | <STREET_ADDRESS>
            350 W. 5th St                            | <STREET_ADDRESS>
            P.O. Box 42                              | <PO_BOX>
            94103                                    | <ZIP_CODE>
            94103-1234                               | <ZIP_CODE>
            978-3-16-148410-0                        | <ISBN>
            https://example.com/?to=ann@example.com  | https://example.com/?to=<EMAIL_ADDRESS>
            2030-01-07 555-0132                      | 2030-01-07 <PHONE_NUMBER>
            """)
    void dataOfAKnownFormIsReplacedWhereverItStands(String data, String placeholder) {
        for (String sentence :
                new String[] {"%s", "It is %s.", "{\"a\":\"%s\"}", "x\\n%s\\u00a0%<s", "这是%s。", "[%s], and\n%<s"}) {
            assertThat(PersonalData.scrub(sentence.formatted(data))).isEqualTo(sentence.formatted(placeholder));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "In 2030, 3 of 1200 orders cost $1,250.50 \\ $0.",
                "From 2030-01-07 2030-01-08 to 7.1.2030 at 08:15:30",
                "Use Face::add or std::vector, version 3.5.16, and @Topic",
            })
    void otherTextStaysAsItIs(String text) {
        assertThat(PersonalData.scrub(text)).isEqualTo(text);
    }

    /** With quadratic time, each of these would take minutes. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "1", "1 ", "a.", "a@", "a:", "1 a ", "(", "AB12"})
    @Timeout(60)
    void aLongRunOfSimilarCharactersIsScrubbedToItsEnd(String unit) {
        assertThat(PersonalData.scrub(unit.repeat(200_000 / unit.length()) + ", ann@example.com"))
                .endsWith(", <EMAIL_ADDRESS>");
    }
}
