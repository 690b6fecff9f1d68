package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import javax.xml.xpath.XPathFactory;
import org.apache.ibatis.parsing.XNode;
import org.apache.ibatis.parsing.XPathParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortcutXPathFactoryTest {

    @Test
    void librariesGetIt() {
        assertThat(XPathFactory.newInstance()).isInstanceOf(ShortcutXPathFactory.class);
    }

    @ParameterizedTest
    @CsvSource({
        "<if/>, selectKey, 0",
        "<selectKey/><if/><selectKey/>, selectKey, 2",
        "<if><selectKey/></if>, selectKey, 0",
        "<if/>, if, 1"
    })
    void myBatisFindsExactlyTheChildrenOfAStatement(String content, String name, int count) {
        XNode statement = new XPathParser("<insert>" + content + "</insert>").evalNode("/insert");

        assertThat(statement.evalNodes(name)).hasSize(count);
    }
}
