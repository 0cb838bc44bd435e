@pravo(policy)

resource_changes: [...{
	type: string
	if type == "aws_db_instance" {
		change: {
			before: _
			if before != null if before.identifier =~ "-live$" {
				actions: [...!="delete"]
			}
		}
	}
}]
