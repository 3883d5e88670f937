import 'raft-playground';

export const meta = () => [{ title: 'With React Router' }];

export default function Page() {
  return <raft-playground view="stage" scenario="leader-crash" />;
}
