from faultline import Node


class Echo(Node):
    def on_echo(self, msg):
        # The request's text is in msg.echo.
        self.reply(msg)
