package io.quiesce.app.start;

import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathFactoryConfigurationException;
import javax.xml.xpath.XPathFunctionResolver;
import javax.xml.xpath.XPathVariableResolver;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Java's own XPath with one shortcut, registered in {@code META-INF/services}. MyBatis searches each of Camunda's SQL
 * statements for a {@code selectKey}, and for each search Java would index the file again up to that statement.
 */
public final class ShortcutXPathFactory extends XPathFactory {

    private static final String SELECT_KEY = "selectKey";

    private final XPathFactory standard = XPathFactory.newDefaultInstance();

    @Override
    public XPath newXPath() {
        ProxyFactory proxy = new ProxyFactory(standard.newXPath());
        proxy.addAdvice((MethodInterceptor) ShortcutXPathFactory::answer);
        return (XPath) proxy.getProxy();
    }

    private static @Nullable Object answer(MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        if (arguments.length == 3
                && SELECT_KEY.equals(arguments[0])
                && arguments[1] instanceof Element statement
                && XPathConstants.NODESET.equals(arguments[2])) {
            NodeList descendants = statement.getElementsByTagName(SELECT_KEY);
            if (descendants.getLength() == 0) {
                return descendants;
            }
        }
        return call.proceed();
    }

    @Override
    public boolean isObjectModelSupported(String objectModel) {
        return standard.isObjectModelSupported(objectModel);
    }

    @Override
    public void setFeature(String name, boolean value) throws XPathFactoryConfigurationException {
        standard.setFeature(name, value);
    }

    @Override
    public boolean getFeature(String name) throws XPathFactoryConfigurationException {
        return standard.getFeature(name);
    }

    @Override
    public void setXPathVariableResolver(XPathVariableResolver resolver) {
        standard.setXPathVariableResolver(resolver);
    }

    @Override
    public void setXPathFunctionResolver(XPathFunctionResolver resolver) {
        standard.setXPathFunctionResolver(resolver);
    }
}
